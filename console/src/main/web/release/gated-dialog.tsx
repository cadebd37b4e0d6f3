import type { ComponentProps } from "preact";
import { useFreezeRefusal } from "../components/environment";
import { FormDialog } from "../ui/dialog";

interface Props extends ComponentProps<typeof FormDialog> {
  env: string;
  /** Whether a freeze lets this write pass, as it does a request, an emergency release or the undo of the last release. */
  exempt?: boolean;
}

/** A dialog that releases something. During a freeze, it says so and cannot be submitted. */
export function GatedDialog({ env, exempt, blocked, ...dialog }: Props) {
  const frozen = useFreezeRefusal(env);
  return <FormDialog {...dialog} blocked={blocked || (!exempt && frozen)} />;
}
