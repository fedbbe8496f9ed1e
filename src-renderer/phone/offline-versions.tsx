import { t } from '../../src-shared/i18n/translate.ts'
import { useStore } from '../ui/store.ts'
import { usePhone } from './phone-state.ts'

/** Even a history without a gap may lack what was written since the last contact. */
export function OfflineVersions() {
  const { connection, hostProblem, hostName: host } = useStore(usePhone().guest)
  if (connection === 'connected' && hostProblem === null) return null
  return (
    <p className="phone-versions" role="status">
      {t('These are the versions on this phone. There may be more on {host}.', { host })}
    </p>
  )
}
