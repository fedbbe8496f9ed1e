/**
 * The labels of the review dialog. "Theirs" is the edit that was committed first, and "mine" is the one that was merged into it,
 * whichever device is looking. So the labels name the devices.
 */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { ConflictChoice, Review, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { type NameOf, nameAmong } from '../../bridge/status.ts'
import { formatList } from '../../ui/number-format.ts'
import { relativeTimePhrase } from '../../ui/time.ts'
import { choiceInUse, choicesOfDevice, devicesIn, isOneSided } from './conflict-versions.ts'
import { isEarlier, shortTime, timePhrase } from './merge-times.ts'

interface SideLabels {
  readonly name: string
  /** The button that takes this side everywhere. */
  readonly action: string
}

export interface ReviewLabels {
  readonly summary: string
  /** Null if the review is about another app's save, where this side is the current text. */
  readonly mine: SideLabels | null
  readonly theirs: SideLabels
  readonly current: SideLabels
  /** The side that the note has at every conflict, if there is one. */
  readonly inUse: 'mine' | 'theirs' | null
  /** If the conflicts list their versions: in place of the sides, a button for each device that has one in all of them. */
  readonly authors?: readonly {
    readonly action: string
    readonly choices: readonly ConflictChoice[]
  }[]
}

export function nameOfDevices(ids: readonly string[], nameOf: NameOf): string {
  return formatList(ids.map((id) => nameOf(id) ?? t('Removed device')))
}

/** Tells the devices of a review apart. */
export function nameInReview(review: Review, nameOf: NameOf): NameOf {
  const others =
    review.kind === 'text'
      ? [...review.others, ...devicesIn(review.places ?? [])]
      : [review.lostDeviceId ?? review.deviceId]
  const authors = [review.deviceId, ...others].map((deviceId) => ({ deviceId }))
  return nameAmong(authors, nameOf)
}

export function labelsOf(
  review: Review,
  knownName: NameOf,
  now: number,
  mayBeLive = false,
): ReviewLabels {
  const nameOf = nameInReview(review, knownName)
  if (review.kind === 'text' && review.isRemoval) {
    return {
      summary: t(
        'Another app saved this note {time} and removed text. It may have had an older version open.',
        { time: relativeTimePhrase(review.at, now) },
      ),
      mine: null,
      theirs: { name: t('Before that save'), action: t('Restore removed text') },
      current: { name: t('Current text'), action: t('Keep current text') },
      inUse: null,
    }
  }
  if (review.kind === 'text' && review.isReturn) {
    return {
      summary: t(
        'Another app saved this note {time} with text that had been deleted. It may have had an older version open.',
        { time: relativeTimePhrase(review.at, now) },
      ),
      mine: null,
      theirs: { name: t('Without the deleted text'), action: t('Delete it again') },
      current: { name: t('Current text'), action: t('Keep current text') },
      inUse: null,
    }
  }
  const { summary, mine, theirs } = sidesOf(review, nameOf)
  const conflicts = review.kind === 'text' ? (review.places ?? []) : []
  const used = conflicts.map(choiceInUse)
  const hasMany = conflicts.some(({ versions = [] }) => versions.length > 2)
  const keepAll = hasMany ? t('Keep all') : t('Keep both')
  const action = conflicts.some(isOneSided) ? t('Keep current text') : keepAll
  const labels = { mine, theirs, current: { name: t('Both (current text)'), action } }
  if (review.kind === 'text' && review.isDisplaced) {
    const current = { ...labels.current, action: t('Mark as reviewed') }
    return { ...labels, current, summary: displacedSentence(review, now), inUse: null }
  }
  if (devicesIn(conflicts).length > 0)
    return { ...labels, ...byAuthor(conflicts, nameOf), inUse: null }
  const inUse = (['mine', 'theirs'] as const).find(
    (side) => used.length > 0 && used.every((each) => each === side),
  )
  return {
    ...labels,
    summary: `${summary} ${timingSentence(review, nameOf, now, mayBeLive)}`,
    inUse: inUse ?? null,
  }
}

function displacedSentence({ at }: Review, now: number): string {
  return t(
    'This note had more conflicts than Quire can list, so the oldest are no longer marked. They begin with an edit written {time}. Every version is in Version history.',
    { time: timePhrase(at, now) },
  )
}

function byAuthor(
  conflicts: readonly ReviewConflict[],
  nameOf: NameOf,
): Pick<ReviewLabels, 'summary' | 'authors'> {
  const ids = devicesIn(conflicts)
  const authors = ids.flatMap((id) => {
    const choices = choicesOfDevice(conflicts, id)
    const action = t('Keep version from {device}', { device: nameOfDevices([id], nameOf) })
    return choices === null ? [] : { action, choices }
  })
  const summary = t('This text was edited on {devices}.', { devices: nameOfDevices(ids, nameOf) })
  return { summary, authors }
}

/**
 * Says when the merged edit was written, and what is known about the time of the merge. With `mayBeLive` it does not claim that the
 * device was offline, because in a canvas or a view spec the edits of connected devices can conflict too.
 */
export function timingSentence(
  review: Review,
  nameOf: NameOf,
  now: number,
  mayBeLive = false,
): string {
  const written = timePhrase(review.at, now)
  const othersAt = review.kind === 'text' ? review.othersAt : undefined
  const after =
    othersAt !== undefined && isEarlier(review.at, othersAt) ? shortTime(othersAt, now) : null
  if (review.kind === 'text' && (mayBeLive || review.others.length === 0)) {
    return after === null
      ? t('One edit was written {written} and merged afterward.', { written })
      : t('One edit was written {written} and merged after {after}.', { written, after })
  }
  const device = nameOf(review.deviceId) ?? t('Removed device')
  return after === null
    ? t('The edit on {device} was written offline {written} and merged afterward.', {
        device,
        written,
      })
    : t('The edit on {device} was written offline {written} and merged after {after}.', {
        device,
        written,
        after,
      })
}

function sidesOf(review: Review, nameOf: NameOf): Omit<ReviewLabels, 'current' | 'inUse'> {
  const sideOf = (devices: readonly string[]): SideLabels => {
    const device = nameOfDevices(devices, nameOf)
    return { name: device, action: t('Keep version from {device}', { device }) }
  }
  const mine = sideOf([review.deviceId])
  if (review.kind === 'title') {
    const { lostDeviceId = review.deviceId } = review
    const theirs =
      lostDeviceId === review.deviceId
        ? { name: t('Other device'), action: t('Keep the other version') }
        : sideOf([lostDeviceId])
    return { summary: t('This note was renamed on two devices.'), mine, theirs }
  }
  // One device made both, such as an edit in Quire and a save in the mirror folder.
  if (review.others.length === 0) {
    return {
      summary: t('Two edits changed the same text.'),
      mine: { name: t('Later edit'), action: t('Keep the later edit') },
      theirs: { name: t('Earlier edit'), action: t('Keep the earlier edit') },
    }
  }
  const theirs = sideOf(review.others)
  const names = { first: mine.name, second: theirs.name }
  const summary = t('{first} and {second} both edited this text.', names)
  return { summary, mine, theirs }
}
