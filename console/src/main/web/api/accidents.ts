// The server refuses a write that looks like an accident, unless the request says that it is intended.
import { Store } from "../state/store";

interface Refusal {
  code: string;
  message: string;
}

/** The last sentence of such a refusal, which names the option of the CLI. */
const ADVICE = / If that is intended, add --accept-warning ([a-z-]+)$/;

/** A preview accepts these codes, so that the user can go on to the write, which asks. */
export const ACCIDENTS = ["empty-content", "hides-keys", "breaks-files", "flag-in-use", "name-reused", "secret-empty"];

/** The refused writes that wait for the user's answer, oldest first. */
export const accidents = new Store<{ message: string; answer: (intended: boolean) => void }[]>([]);

/** Returns the code with which the write would be accepted, or nothing for any other failure. */
export function findAccident({ code, message }: Refusal): string | undefined {
  return code === "FAILED_PRECONDITION" ? ADVICE.exec(message)?.[1] : undefined;
}

export function askIfIntended({ message }: Refusal): Promise<boolean> {
  return new Promise((resolve) => {
    const answer = (intended: boolean) => {
      accidents.set(accidents.value.filter((each) => each.answer !== answer));
      resolve(intended);
    };
    accidents.set([...accidents.value, { message: message.replace(ADVICE, ""), answer }]);
  });
}
