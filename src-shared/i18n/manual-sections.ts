/** The sections of the manual that the window links to, and the messages whose remedies they explain. */
import { causesIn, type Text } from './fields.ts'

export const manualSections = {
  start: 'getting-started.md',
  appearance: 'settings.md',
  editor: 'settings.md#editor',
  language: 'settings.md#language',
  desktop: 'settings.md#desktop-app',
  shortcuts: 'shortcuts.md#change-a-shortcut',
  backups: 'backup.md',
  mirror: 'mirror.md',
  encryptionAtRest: 'encryption.md',
  assistants: 'assistants.md',
  attachmentLimit: 'attachments.md#large-files-on-a-small-disk',
  pictureText: 'search.md#text-in-pictures',
  erasing: 'security.md#deleting-for-good',
  addDevice: 'devices.md#add-a-device',
  waiting: 'devices.md#working-offline',
  rarelyTogether: 'devices.md#when-your-devices-are-rarely-on-together',
  unmet: 'devices.md#replace-a-laptop',
  lost: 'devices.md#a-lost-device',
  recover: 'devices.md#when-too-many-devices-are-lost',
  rejoin: 'devices.md#a-device-that-comes-back',
  copied: 'devices.md#copying-a-data-folder',
  diskSpace: 'devices.md#when-a-disk-is-too-small',
  firewall: 'devices.md#firewalls-and-networks',
  farApart: 'work-and-home.md#if-it-doesnt-connect',
  addPhone: 'phone.md#add-a-phone',
  phoneConnection: 'phone.md#if-it-doesnt-connect',
  update: 'upgrading.md',
  firstRelease: 'upgrading.md#from-the-first-release',
  keyFile: 'security.md#what-is-protected',
  notStarting: 'troubleshooting.md#it-does-not-start',
  notSyncing: 'troubleshooting.md#it-does-not-sync',
  damagedFile: 'troubleshooting.md#a-file-is-damaged',
  restoring: 'backup.md#restore-everything',
  damagedBackup: 'backup.md#if-a-backup-is-damaged',
  encryption: 'backup.md#encrypt-backups',
  conflict: 'history.md#review-a-conflict',
  nameClash: 'links.md#when-names-clash',
  droppedChange: 'attachments.md#while-your-other-devices-are-off',
  lostHost: 'phone.md#if-the-host-is-lost',
  importApps: 'import.md#apps',
  importAgain: 'import.md#importing-again',
  importEncodings: 'import.md#older-encodings',
  importPhone: 'import.md#from-a-phone',
  importLimits: 'import.md#limits',
} as const

export type ManualSection = keyof typeof manualSections

/** Codes of the device's messages, or their starts. Of a text with several, the earliest row counts. */
export const remedies: readonly (readonly [ManualSection, ...codes: string[]])[] = [
  ['firstRelease', 'upgrade.pair-again', 'upgrade.direction'],
  ['erasing', 'deleted.no-room'],
  [
    'update',
    'trouble.outdated',
    'trouble.update-first',
    'backup.newer',
    'mirror.newer',
    'phones.newer',
    'phone-certificates.newer',
    'pairing.incompatible',
    'pairing.update-first',
    'recover.update-first',
    'status.update',
    'joining.stalled-leader',
    'doctor.update',
    'import.newer-manifest',
    'activity.why-outdated',
  ],
  [
    'copied',
    'status.copied',
    'status.older-copy',
    'trouble.clone',
    'trouble.forked',
    'activity.why-clone',
  ],
  [
    'lost',
    'status.recover-offer',
    'removal.needs-both',
    'removal.no-majority',
    'queue.last-resort',
    'lost.majority-elsewhere',
  ],
  [
    'recover',
    'lost.follow',
    'status.recover',
    'status.deadlock-advice',
    'trouble.disputed',
    'removal.follow',
    'pairing.deadlocked',
  ],
  [
    'rejoin',
    'status.saved-until-added',
    'status.removed',
    'trouble.rejoin-advice',
    'encryption.keys-lost',
    'recover.removed',
    'relink.not-member',
    'group.rejoin',
    'removal.removes',
    'device.out-of-group',
    'device.removed-read-only',
    'quit.removed',
  ],
  ['unmet', 'status.unmet', 'status.unknown-caller', 'doctor.unmet'],
  [
    'diskSpace',
    'room.',
    'trouble.disk-full',
    'write.disk-full',
    'joining.no-room',
    'pairing.newcomer-full',
    'attachment.disk-full',
  ],
  ['farApart', 'doctor.probe-no-name', 'reach.no-name', 'pairing.stalled'],
  [
    'firewall',
    'status.firewall',
    'pairing.firewall',
    'doctor.blocked',
    'doctor.discovery',
    'doctor.permission',
    'doctor.probe-silent',
  ],
  ['rarelyTogether', 'pairing.host-no-majority', 'pairing.added-no-majority', 'joining.queued'],
  [
    'notSyncing',
    'trouble.disk-read-only',
    'activity.not-syncing',
    'activity.not-saving',
    'activity.note-files',
  ],
  ['damagedFile', 'loss.edits', 'upgrade.damaged', 'activity.edits-lost'],
  ['addPhone', 'phone-certificates.', 'phones.damaged'],
  ['encryption', 'backup.key-unavailable', 'activity.why-key'],
  ['keyFile', 'key-ring.missing'],
  ['backups', 'activity.backup-failed'],
  ['mirror', 'mirror.disk-full', 'activity.mirror-failed', 'activity.mirror-skipped'],
  ['lostHost', 'activity.older-copy', 'lost.phones'],
  ['conflict', 'activity.conflict'],
  ['nameClash', 'activity.link-changed', 'activity.gone-link-changed', 'activity.file-name-taken'],
  ['droppedChange', 'activity.file-not-', 'activity.file-replaced-twice'],
  ['importEncodings', 'import.unknown-encoding', 'import.encoding-'],
  ['importPhone', 'import.copy-'],
  [
    'importAgain',
    'import.unsure-twin',
    'import.attachment-replaced',
    'import.attachment-outdated',
    'import.attachment-conflict',
    'import.data-note-updated',
  ],
  [
    'importLimits',
    'import.too-long',
    'import.upload-too-large',
    'import.tags-dropped',
    'import.date-ambiguous',
  ],
  [
    'importApps',
    'import.unknown-format',
    'import.unknown-json',
    'import.empty-file',
    'import.archive-cut-off',
    'import.first-notes',
    'import.not-enex',
    'import.evernote-',
    'import.joplin-encrypted',
    'import.standard-notes-encrypted',
    'import.bear-encrypted',
    'import.office',
    'import.word-protected',
    'import.app-',
  ],
]

/** The section that explains what the text tells the user to do; null if there is none. */
export function remedyOf(text: Text | null | undefined): ManualSection | null {
  const codes = codesIn(text)
  const row = remedies.find(([, ...starts]) =>
    starts.some((start) => codes.some((code) => code.startsWith(start))),
  )
  return row?.[0] ?? null
}

/** The same for a text that quotes an error which `errorText` has just translated. */
export function remedyOfError(shown: string): ManualSection | null {
  return (
    causesIn(shown)
      .map(remedyOf)
      .find((section) => section !== null) ?? null
  )
}

function codesIn(text: Text | number | null | undefined): readonly string[] {
  if (typeof text !== 'object' || text === null) return []
  return [text.code, ...Object.values(text.params ?? {}).flatMap(codesIn)]
}
