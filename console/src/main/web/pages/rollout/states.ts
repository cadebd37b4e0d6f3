import type { InstanceState } from "../../api/types";
import type { Tone } from "../../ui/status";

/** The color of each state, in the order in which the states are listed. */
export const INSTANCE_TONES: Record<InstanceState, Tone> = {
  REJECTED: "failed",
  FAILED: "failed",
  LOST: "warning",
  APPLIED: "done",
  RESTARTING: "active",
  RESTART_PENDING: "idle",
  PREPARED: "active",
  ACCEPTED: "active",
  OFFERED: "idle",
  REVERTED: "reverted",
  LEFT: "idle",
};
