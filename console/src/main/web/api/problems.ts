import type { ProblemList } from "./generated";
import { api } from "./http";
import { useLive, type Live } from "./live";

/** The server's list of what is wrong. */
export function useProblems(): Live<ProblemList> {
  return useLive<ProblemList>(api`problems`);
}

/** Counts the entries that are more than advice. */
export function countProblems({ problems }: ProblemList): number {
  return problems.filter(({ severity }) => severity === "problem").length;
}
