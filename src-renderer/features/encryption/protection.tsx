import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'

/** What encryption protects, and what it does not. */
export function Protection() {
  const isBrowser = useBridge().shell === 'browser'
  const places = useReadablePlaces()
  return (
    <>
      <h3>{t('What it protects')}</h3>
      <p>
        {t(
          'It encrypts this collection’s data folder on this device, and lets you lock Quire. That helps on a shared account, on a disk that isn’t encrypted, and when someone copies the folder.',
        )}
      </p>
      <p>
        {t(
          'It doesn’t stop a program that runs under your account. Against a stolen computer, your system’s disk encryption is better. Text that was stored earlier may remain in the disk’s free space and in system backups.',
        )}
      </p>
      <h3>{t('What stays readable')}</h3>
      <ul className="stays-readable">
        {places.map((place) => (
          <Readable key={place.what} {...place} />
        ))}
        <Readable what={t('Exports, and copies that you open in other programs')} />
        {isBrowser ? (
          <Readable
            what={t('What this browser stores, such as saved searches and unsent typing')}
          />
        ) : null}
      </ul>
      <h3>{t('If you lose both the passphrase and the recovery code')}</h3>
      <p>
        {t(
          'Then nobody can open the notes on this device, and there is no reset. Move the data folder aside, start Quire, and add this device to your others again or restore a backup.',
        )}
      </p>
    </>
  )
}

/** Only the places that this user has. Nothing if there are none. */
export function ReadableElsewhere() {
  const places = useReadablePlaces().filter(({ now }) => now)
  if (places.length === 0) return null
  return (
    <>
      <p>{t('Your notes stay readable in these places:')}</p>
      <ul className="stays-readable">
        {places.map((place) => (
          <Readable key={place.what} {...place} />
        ))}
      </ul>
    </>
  )
}

function useReadablePlaces(): readonly ReadableProps[] {
  const status = useStatus()
  const phones = useCall('phones/get', null, { follows: { event: 'phones' } }).data?.phones ?? []
  const now = status === null ? {} : readableNow(status)
  return [
    { what: t('The mirror’s folder'), now: now.mirror },
    { what: t('Earlier backups that aren’t encrypted, until you delete them'), now: now.backups },
    { what: t('Your other devices, unless you encrypt each one'), now: now.devices },
    { what: t('Your phones'), now: namesOf(phones) },
  ]
}

interface ReadableProps {
  readonly what: string
  /** Which of them this device has. */
  readonly now?: string | undefined
}

function Readable({ what, now = '' }: ReadableProps) {
  return (
    <li>
      {what}
      {now === '' ? null : <strong>{t('You have: {names}', { names: now })}</strong>}
    </li>
  )
}

type Places = Partial<Record<'mirror' | 'backups' | 'devices', string | undefined>>

function readableNow({ mirror, backup, members }: Status): Places {
  return {
    mirror: mirror?.folder,
    backups: backup?.isEncrypted ? undefined : (backup?.folder ?? backup?.lastFolder ?? undefined),
    devices: namesOf(members.filter(({ isSelf, removed }) => !isSelf && !removed)),
  }
}

function namesOf(devices: readonly { readonly name: string }[]): string {
  return devices.map(({ name }) => name).join(', ')
}
