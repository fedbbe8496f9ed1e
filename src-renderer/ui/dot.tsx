import './dot.css'

interface DotProps {
  readonly isCatchingUp: boolean
  readonly isJoining?: boolean | undefined
  readonly online: boolean | null
  readonly isSelf: boolean
}

/** A device's status dot: filled if online, hollow if offline, half while catching up, dashed if unknown. */
export function Dot(device: DotProps) {
  return <span className={`dot ${kindOf(device)}`} aria-hidden="true" />
}

function kindOf({ isCatchingUp, isJoining, online, isSelf }: DotProps): string {
  if (isJoining) return 'is-syncing'
  if (isSelf || online === true) return isCatchingUp ? 'is-syncing' : 'is-online'
  return online === null ? 'is-unknown' : 'is-offline'
}
