/** The user's preferences, which this browser stores. */
interface Preferences {
  language: "en" | "zh";
  theme: "system" | "light" | "dark";
  zone: "local" | "utc";
  /** Whether shortcuts of a single key are enabled. */
  shortcuts: boolean;
  favorites: string[];
  diff: "unified" | "split";
  /** The environment of pages whose address names none. */
  environment: string;
}

const NAME = "attune.preferences";

function usual(): Preferences {
  return {
    language: globalThis.navigator?.language.toLowerCase().startsWith("zh") ? "zh" : "en",
    theme: "system",
    zone: "local",
    shortcuts: true,
    favorites: [],
    diff: "unified",
    environment: "",
  };
}

function stored(): Preferences {
  try {
    return { ...usual(), ...(JSON.parse(localStorage.getItem(NAME) ?? "{}") as Partial<Preferences>) };
  } catch {
    return usual();
  }
}

export const preferences = stored();

let changed = () => {};

/** Redraws the whole page when a preference changes. */
export function onPreference(draw: () => void): void {
  changed = draw;
  show();
}

export function prefer(wish: Partial<Preferences>): void {
  Object.assign(preferences, wish);
  localStorage.setItem(NAME, JSON.stringify(preferences));
  show();
  changed();
}

function show(): void {
  document.documentElement.lang = preferences.language === "zh" ? "zh-CN" : "en";
  document.documentElement.dataset["theme"] = preferences.theme;
}
