/** Presents places as the API and the window get them: with two sides, and with all versions where two sides do not tell enough [H32]. */

import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { lineEnd } from '../../../../src-shared/basics/line-break.ts'
import type { ConflictExcerpt, ReviewConflict } from '../../../../src-shared/ipc/history.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { shownRange, textIfChosen } from './chosen-text.ts'
import type { CurrentVersion, Place } from './places.ts'
import type { Side } from './sides.ts'

/** Context shown on each side of a conflict, within its line, in UTF-16 units. */
const contextLengthMax = 60

export function excerptOf({ from, to }: Span, text: string): ConflictExcerpt {
  const start = Math.max(text.lastIndexOf('\n', from - 1) + 1, from - contextLengthMax, 0)
  const end = Math.min(lineEnd(text, to), to + contextLengthMax)
  return {
    from,
    to,
    now: text.slice(from, to),
    before: text.slice(from === 0 ? 0 : start, from),
    after: text.slice(to, end),
  }
}

/** "Mine" is the device's newest version, if it has one. "Theirs" is the newest that it had no part in, or else any other. */
export function sidesOf(
  { versions, revs }: Place,
  deviceId: DeviceId,
): Record<Side, CurrentVersion | undefined> {
  const isOwn = ({ authors }: CurrentVersion) => authors.includes(deviceId)
  const isUnnamed = revs.length === 1 && versions.at(-1)?.authors.length === 0
  const mine = isUnnamed ? versions.at(-1) : versions.findLast(isOwn)
  const others = versions.filter((each) => each !== mine)
  return { mine, theirs: others.findLast((each) => !isOwn(each)) ?? others.at(-1) }
}

/** The device that a review calls "mine": that of the newest merge, unless only another has a version at every place. */
export function deviceOfMine(places: readonly Place[], newest: DeviceId): DeviceId {
  const authors = places[0]?.versions.flatMap((each) => each.authors).reverse() ?? []
  const isEverywhere = (id: DeviceId) => places.every((place) => sidesOf(place, id).mine)
  return [newest, ...authors].find(isEverywhere) ?? newest
}

/** The devices other than `deviceId` that wrote "theirs" at one of the places. */
export function devicesOfTheirs(places: readonly Place[], deviceId: DeviceId): readonly DeviceId[] {
  const authors = places.flatMap((place) => sidesOf(place, deviceId).theirs?.authors ?? [])
  return [...new Set(authors)].filter((each) => each !== deviceId).sort()
}

export function shownPlaces(
  text: string,
  places: readonly Place[],
  deviceId: DeviceId,
): readonly ReviewConflict[] {
  const others = String(devicesOfTheirs(places, deviceId))
  const hasTwoSides = (place: Place): boolean => {
    const { mine, theirs } = sidesOf(place, deviceId)
    const isNamed =
      (mine?.authors.length ?? 2) < 2 && (!others || String(theirs?.authors) === others)
    return place.versions.length === 2 && isNamed
  }
  const listsVersions = !places.every(hasTwoSides)
  return places.map((place) => {
    const excerpt = excerptOf(shownRange(place), text)
    const results = new Map(place.versions.map((each) => [each, textIfChosen(text, place, each)]))
    const { mine, theirs } = sidesOf(place, deviceId)
    const versions = [...results].map(([{ id, authors, text: own }, keeping]) => ({
      id,
      deviceIds: [...authors],
      text: own,
      ...(keeping !== own && { keeping }),
    }))
    const elsewhere = place.slots.slice(1).map(({ now, from, to }) => ({ now, from, to }))
    return {
      ...excerpt,
      mine: mine?.text ?? '',
      theirs: theirs?.text ?? '',
      ...(place.original !== undefined && { original: place.original }),
      keepingMine: (mine && results.get(mine)) ?? excerpt.now,
      keepingTheirs: (theirs && results.get(theirs)) ?? excerpt.now,
      ...(listsVersions && { versions }),
      ...(place.isInterleaved && elsewhere.length > 0 && { elsewhere }),
    }
  })
}
