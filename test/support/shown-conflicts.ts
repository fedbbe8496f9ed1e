/** Its wordings, one for each side, or in a canvas its card. */
export type Conflict = readonly string[]

/** A review may split a conflict into its passages. It must show each conflict, and nothing beside them. */
export function areShown(conflicts: readonly Conflict[], places: readonly Conflict[]): boolean {
  const isWithin = (place: Conflict, conflict: Conflict) =>
    place.length === conflict.length && place.every((words, side) => conflict[side].includes(words))
  return (
    places.length >= conflicts.length &&
    places.every((place) => conflicts.some((conflict) => isWithin(place, conflict))) &&
    conflicts.every((conflict) => places.some((place) => isWithin(place, conflict)))
  )
}
