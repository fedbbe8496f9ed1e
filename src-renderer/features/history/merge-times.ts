/**
 * Formats the times of edits and merges. A version records when it was written, but not when it was merged. All that is known of an
 * offline edit's merge is that it came after the versions that precede it in the log.
 */

import { t } from '../../../src-shared/i18n/translate.ts'
import { calendarDate, clockTime, sameDay } from '../../ui/time.ts'
import type { VersionGroup } from './version-groups.ts'

/** Compares whole minutes, because times are shown without seconds. */
export function isEarlier(one: string, other: string): boolean {
  return Math.floor(Date.parse(one) / 60_000) < Math.floor(Date.parse(other) / 60_000)
}

/**
 * For each version group, newest first: the time after which it must have been merged, which is the latest date before it in the log.
 * Null for a group that began after that time, and so was not merged late.
 */
export function earliestMergeTimes(
  versionGroups: readonly VersionGroup[],
): readonly (string | null)[] {
  let latest: string | null = null
  const times = versionGroups.toReversed().map(({ oldest, versions }) => {
    const after = latest !== null && isEarlier(oldest.at, latest) ? latest : null
    for (const { at } of versions) if (latest === null || isEarlier(latest, at)) latest = at
    return after
  })
  return times.reverse()
}

/** "14:02", with the date unless it is today. */
export function shortTime(iso: string, now: number): string {
  return sameDay(Date.parse(iso), now) ? clockTime(iso) : `${calendarDate(iso)}, ${clockTime(iso)}`
}

/** The same for the middle of a sentence: "at 14:02", "on 14 Mar 2024 at 14:02". */
export function timePhrase(iso: string, now: number): string {
  const time = clockTime(iso)
  return sameDay(Date.parse(iso), now)
    ? t('at {time}', { time })
    : t('on {date} at {time}', { date: calendarDate(iso), time })
}

/** "14:02–14:05", or one time if both are in the same minute. */
export function clockRange(since: string, until: string): string {
  const from = clockTime(since)
  const to = clockTime(until)
  return from === to ? to : `${from}–${to}`
}

/** Like `timePhrase`, for a period: "between 14:02 and 14:05". */
export function periodPhrase(since: string, until: string, now: number): string {
  if (!isEarlier(since, until)) return timePhrase(until, now)
  return t('between {from} and {to}', { from: shortTime(since, now), to: clockTime(until) })
}
