import { Store } from "../state/store";
import type { Rollout } from "./types";

/** The writes that wait or are being tested, and the outcomes that the user has not dismissed. */
export const submissions = new Store<Submission[]>([]);

interface State {
  /** What the write waits for: its turn, the first state of its rollout, or the end of that rollout. */
  progress?: "turn" | "first-poll" | Rollout;
  /** Whether the last poll of its rollout has failed. */
  unreachable?: boolean;
  /** Whether an open dialog shows the progress and the outcome. */
  inDialog?: boolean;
  /** Whether the user has asked to cancel it. */
  cancelled?: boolean;
  /** Why the server has not taken that request. */
  cancelFailure?: unknown;
  /** How it has ended after the user had left its dialog. */
  outcome?: "released" | "too-late" | { failure: unknown };
  /** The last known state of its rollout. */
  rollout?: Rollout;
}

/** One action of the user that may have to wait for the instances. */
export class Submission {
  /** The submission of the form that is sending its requests. The first request that has to wait takes it. */
  private static sending: Submission | undefined;

  state: State = {};
  /** Tells the server of a cancellation. Present while it has a rollout. */
  onCancel: (() => void) | undefined;

  /** Returns the submission that a new request belongs to. */
  static forRequest(): Submission {
    return Submission.sending ?? new Submission();
  }

  /** Runs the requests of a form. */
  async send(requests: () => unknown): Promise<void> {
    Submission.sending = this;
    try {
      await requests();
    } finally {
      this.release();
    }
  }

  private release(): void {
    if (Submission.sending === this) Submission.sending = undefined;
  }

  update(changes: State): void {
    this.state = { ...this.state, ...changes };
    const { progress, outcome } = this.state;
    if (progress) this.release();
    const all = submissions.value.includes(this) ? submissions.value : [...submissions.value, this];
    submissions.set(all.filter((each) => each !== this || progress || outcome));
  }

  cancel(): void {
    this.update({ cancelled: true, cancelFailure: undefined });
    this.onCancel?.();
  }
}
