import { useMemo } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { HostProblem, PairedGuest } from '../../src-shared/ipc/guest.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { createStoredFlag } from '../ui/stored.ts'

/** Why a host that answers does not sync and what to do, or that this phone has given back what the host had lost [V23]. */
export function HostNotice({ guest }: { readonly guest: PairedGuest }) {
  const { hostName: host, hostProblem, mergedAt, connection } = guest
  if (hostProblem === null) return mergedAt === null ? null : <Merged host={host} at={mergedAt} />
  if (connection === 'revoked' && hostProblem !== 'replaced') return null
  return (
    <div className="phone-advice" role="status">
      <p>{hostProblemText(hostProblem, host)}</p>
    </div>
  )
}

function Merged({ host, at }: { readonly host: string; readonly at: string }) {
  const known = useMemo(() => createStoredFlag(`quire.knows-of-merge.${at}`), [at])
  const isKnown = useStore(known)
  if (isKnown) return null
  return (
    <div className="phone-advice" role="status">
      <p>
        {t(
          '{host} went back to an older copy of your notes. What only this phone had was merged in. Check your notes for conflicts, and for anything that you had removed and that is back.',
          { host },
        )}
      </p>
      <Button onClick={() => known.set(true)}>{t('OK')}</Button>
    </div>
  )
}

function hostProblemText(problem: HostProblem, host: string): string {
  switch (problem) {
    case 'removed':
      return t(
        '{host} was removed from its group, so your edits stay on this phone. Add {host} again from one of your other devices, and they will be sent.',
        { host },
      )
    case 'stopped':
      return t(
        '{host} has stopped syncing, so your edits stay on this phone. Open Quire there to see what to do.',
        { host },
      )
    case 'behind':
      return t(
        '{host} lacks changes that this phone has. Syncing continues when it reaches your other devices.',
        { host },
      )
    case 'forked':
      return t(
        '{host} seems to have an older copy of your notes. Keep Quire open and in reach of it, so that both can be merged.',
        { host },
      )
    case 'replaced':
      return t(
        '{host} was erased or restored, and can’t sync with this phone. This may be your only copy: save all notes, and import them on your computer.',
        { host },
      )
  }
}
