import type { PairingRefusedKind } from './pairing.ts'

export const refusalMessages: Record<PairingRefusedKind, string> = {
  'wrong-code': 'This is not the code that the new device shows.',
  burnt:
    'Wrong codes were tried three times, by you or by somebody else in this network, so the code is void. Show a new one on the device that showed it: it has ten digits, and wrong tries do not use it up.',
  expired: 'The code has expired. Show a new one on the device that showed it.',
  closed: 'The new device does not show a code any more.',
  busy: 'Other codes are being tried on it at this moment, or it is being added. Try again.',
  'not-allowed': 'This is not possible from here.',
  unreachable: 'The new device cannot be reached.',
  'timed-out': 'The new device did not answer in time.',
  malformed: 'The two devices do not understand each other. Is Quire up to date on both?',
  failed: 'The new device could not join.',
}

/** Shown on both devices when one of them runs release 7101224, or does not read the group's format. */
export function updateFirst(name: string): string {
  return `Update Quire on ${name} first: its version is too old to share notes with a newer one. Nothing was changed on either device.`
}
