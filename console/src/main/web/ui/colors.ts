import { useEffect, useMemo, useState } from "preact/hooks";
import { preferences } from "../state/preferences";

/** Resolves a color token for a canvas, which does not understand CSS variables. */
export function resolveColor(token: string): string {
  const probe = document.createElement("span");
  probe.style.color = `var(--${token})`;
  document.body.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}

/** Returns a value that changes whenever the theme does. */
export function useTheme(): string {
  const media = useMemo(() => matchMedia("(prefers-color-scheme: dark)"), []);
  const [, redraw] = useState({});
  useEffect(() => {
    const changed = () => redraw({});
    media.addEventListener("change", changed);
    return () => media.removeEventListener("change", changed);
  }, [media]);
  return `${preferences.theme} ${media.matches}`;
}
