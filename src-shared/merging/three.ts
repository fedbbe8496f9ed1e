/** One value for each of the three texts of a merge. */
export type Three<T> = readonly [base: T, committed: T, ours: T]

export const bothSides = ['committed', 'ours'] as const
export type Side = (typeof bothSides)[number]

export function otherSide(side: Side): Side {
  return side === 'ours' ? 'committed' : 'ours'
}

export function mapThree<T, U>(
  [base, committed, ours]: Three<T>,
  change: (each: T, side: 0 | 1 | 2) => U,
): Three<U> {
  return [change(base, 0), change(committed, 1), change(ours, 2)]
}

/** The version that differs from the base; ours if both do. */
export function pickChanged<T>([base, committed, ours]: Three<T>): T {
  return ours === base ? committed : ours
}

/** Like `pickChanged`, but a side whose value is undefined counts as unchanged. */
export function pickChangedOrKept<T>([base, committed, ours]: Three<T | undefined>): T | undefined {
  return pickChanged([base, committed ?? base, ours ?? base])
}

/** Whether both sides changed the value, and differently. */
export function areAllDifferent<T>(versions: Three<T>): boolean {
  return new Set(versions).size === 3
}
