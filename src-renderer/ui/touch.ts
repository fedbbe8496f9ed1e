/** A finger is the main pointer. Then a field that gets the focus raises a keyboard, which covers half of the screen. */
export function isTouch(): boolean {
  return matchMedia('(pointer: coarse)').matches
}
