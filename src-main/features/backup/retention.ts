/** How many days, weeks and months keep their newest scheduled backup. Periods without a backup do not count. */
const retentionPeriods = { days: 7, weeks: 4, months: 12 } as const

const dayMs = 86_400_000
/** 1 January 1970 was a Thursday, and weeks begin on Monday. */
const daysSinceMonday = 3

/** The backups that no retention period keeps. Periods are in UTC. */
export function expired<B extends { readonly createdAt: string }>(
  backups: readonly B[],
): readonly B[] {
  const newestFirst = backups.toSorted((a, b) => b.createdAt.localeCompare(a.createdAt))
  const newestOf = (periodOf: (time: string) => string | number, count: number): B[] => {
    const newest = new Map<string | number, B>()
    for (const backup of newestFirst) {
      const period = periodOf(backup.createdAt)
      if (newest.size < count && !newest.has(period)) newest.set(period, backup)
    }
    return [...newest.values()]
  }
  const retained = new Set([
    ...newestOf((time) => time.slice(0, 10), retentionPeriods.days),
    ...newestOf(
      (time) => Math.floor((Date.parse(time) / dayMs + daysSinceMonday) / 7),
      retentionPeriods.weeks,
    ),
    ...newestOf((time) => time.slice(0, 7), retentionPeriods.months),
  ])
  return newestFirst.filter((backup) => !retained.has(backup))
}
