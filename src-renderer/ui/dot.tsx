import './dot.css'

interface Stands {
  readonly isCatchingUp: boolean
  readonly online: boolean | null
  readonly isSelf: boolean
}

/** A device's status dot: filled if online, hollow if offline, half while catching up, dashed if unknown. */
export function Dot(device: Stands) {
  return <span className={`dot ${kindOf(device)}`} aria-hidden="true" />
}

function kindOf({ isCatchingUp, online, isSelf }: Stands): string {
  if (isCatchingUp && online !== false) return 'learning'
  if (isSelf || online === true) return 'awake'
  return online === null ? 'unknown' : 'asleep'
}
