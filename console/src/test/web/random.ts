/** Returns a repeatable source of integers from 0 to below a limit. */
export function seeded(seed: number): (below: number) => number {
  return (below) => (seed = (seed * 48_271) % 0x7fffffff) % below;
}
