import { type KeyboardEvent, useId, useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NameOf } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes } from '../../ui/button.tsx'
import { first } from '../../ui/dialog.tsx'
import { rowForKey } from '../../ui/keys.ts'
import { formatList } from '../../ui/number-format.ts'
import { exactTime, relativeTimePhrase } from '../../ui/time.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'
import { clockRange, earliestMergeTimes, shortTime, timePhrase } from './merge-times.ts'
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
  const id = useId()
  const chosenRow = useScrollIntoView<HTMLDivElement>(chosen)
  const lateTimes = useMemo(() => earliestMergeTimes(versionGroups), [versionGroups])
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = rowForKey(event.key, chosen, versionGroups.length)
    if (next === undefined) return
    event.preventDefault()
    onChoose(next)
  }
  return (
    <div
      role="listbox"
      aria-label={t('Versions')}
      aria-activedescendant={versionGroups.length === 0 ? undefined : `${id}-${chosen}`}
      tabIndex={0}
      className="versions"
      onKeyDown={onKeyDown}
      {...first}
    >
      {versionGroups.map((versionGroup, at) => {
        const { isUndated } = versionGroup.newest
        const when = isUndated
          ? t('Earlier version')
          : relativeTimePhrase(versionGroup.newest.at, now)
        const after = isUndated ? null : (lateTimes[at] ?? null)
        return (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
          // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the list; aria-activedescendant points here.
          <div
            key={versionGroup.newest.rev}
            ref={at === chosen ? chosenRow : null}
            id={`${id}-${at}`}
            role="option"
            aria-selected={at === chosen}
            className={classes('version', at === chosen && 'is-chosen')}
            title={isUndated ? undefined : exactTime(versionGroup.newest.at)}
            onClick={() => onChoose(at)}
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
