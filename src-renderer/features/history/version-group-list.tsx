import { useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NameOf } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { formatList } from '../../ui/number-format.ts'
import { exactTime, relativeTimePhrase } from '../../ui/time.ts'
import { clockRange, earliestMergeTimes, shortTime, timePhrase } from './merge-times.ts'
import { useListbox } from './use-listbox.ts'
import type { VersionGroup } from './version-groups.ts'

interface VersionGroupListProps {
  readonly versionGroups: readonly VersionGroup[]
  readonly chosen: number
  /** The revision that has the current text. */
  readonly newest: number | null
  readonly now: number
  readonly nameOf: NameOf
  readonly onChoose: (at: number) => void
}

/** Lists the version groups with their time, devices and number of edits. */
export function VersionGroupList(props: VersionGroupListProps) {
  const { versionGroups, chosen, newest, now, nameOf, onChoose } = props
  const { list, option } = useListbox(t('Versions'), versionGroups.length, chosen, onChoose)
  const lateTimes = useMemo(() => earliestMergeTimes(versionGroups), [versionGroups])
  return (
    <div {...list}>
      {versionGroups.map((versionGroup, at) => {
        const { isUndated } = versionGroup.newest
        const when = isUndated
          ? t('Earlier version')
          : relativeTimePhrase(versionGroup.newest.at, now)
        const after = isUndated ? null : (lateTimes[at] ?? null)
        return (
          <div
            key={versionGroup.newest.rev}
            {...option(at)}
            title={isUndated ? undefined : exactTime(versionGroup.newest.at)}
          >
            <span className="version-when">
              {versionGroup.newest.rev === newest ? t('Current version') : when}
              <span className="version-clock">
                {isUndated ? null : clockRange(versionGroup.oldest.at, versionGroup.newest.at)}
              </span>
            </span>
            <span className="version-who">{authorsOf(versionGroup, nameOf)}</span>
            {versionGroup.newest.pending ? (
              <span className="version-pending">{t('Not safe yet')}</span>
            ) : null}
            <Renames versionGroup={versionGroup} now={now} />
            {after === null ? null : (
              <span
                className="version-late"
                title={t(
                  'Versions are listed in the order in which they synced. This one was written offline, or a device’s clock was wrong.',
                )}
              >
                {t('Written {written}, merged after {after}', {
                  written: shortTime(versionGroup.oldest.at, now),
                  after: shortTime(after, now),
                })}
              </span>
            )}
          </div>
        )
      })}
    </div>
  )
}

function Renames({
  versionGroup,
  now,
}: {
  readonly versionGroup: VersionGroup
  readonly now: number
}) {
  const renames = versionGroup.versions.flatMap(({ renames = [] }) => renames.toReversed())
  return renames.map(({ index, at, title }) => {
    const time = timePhrase(at, now)
    return (
      <span key={`${index} ${at}`} className="version-rename">
        {title === null
          ? t('Title removed {time}', { time })
          : t('Renamed to “{title}” {time}', { title: escapeBidi(title), time })}
      </span>
    )
  })
}

function authorsOf(versionGroup: VersionGroup, nameOf: NameOf): string {
  if (versionGroup.newest.isUndated) return t('Time and device not known on this phone')
  const device = namesOf(versionGroup, nameOf)
  if (versionGroup.newest.isImported) return t('Imported on {device}', { device })
  const count = versionGroup.versions.length
  return `${device}, ${t('{count, plural, one {# edit} other {# edits}}', { count })}`
}

export function namesOf({ devices }: Pick<VersionGroup, 'devices'>, nameOf: NameOf): string {
  const names = devices.map((device) => nameOf(device) ?? t('Removed device'))
  return formatList([...new Set(names)])
}
