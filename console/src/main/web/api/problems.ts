import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { ProblemList } from "./generated";
import { api } from "./http";
import { useLive, type Live } from "./live";

const Context = createContext<Live<ProblemList> | undefined>(undefined);

export const ProblemProvider = Context.Provider;

/** Returns the server's list of what is wrong, which is read once for the whole page. */
export function useProblems(): Live<ProblemList> {
  return useContext(Context)!;
}

/** Returns the subjects of the problems with this code. */
export function useProblemSubjects(code: string): string[] {
  return useProblems().value?.problems.flatMap((each) => (each.code === code ? each.subject : [])) ?? [];
}

export function useProblemReading(): Live<ProblemList> {
  return useLive<ProblemList>(api`problems`);
}

/** Counts the entries that are more than advice. */
export function countProblems({ problems }: ProblemList): number {
  return problems.filter(({ severity }) => severity === "problem").length;
}
