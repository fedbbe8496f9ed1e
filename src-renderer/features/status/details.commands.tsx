import { Check, Copy } from 'lucide-react'
import { Fragment, useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { useStatus } from '../../bridge/status.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import type { Services } from '../../workspace/services.ts'
import './details.css'

type Row = readonly [label: string, value: string]

interface Section {
  /** Separate from the title, because two devices may have the same name. */
  readonly key: string
  readonly title: string
  readonly rows: readonly Row[]
}

export function commands({ dialogs }: Services): CommandTable {
  return { 'status.details': () => dialogs.open(Details) }
}

/** The full, live technical status, with a button to copy it. */
function Details({ onClose }: DialogProps) {
  const status = useStatus()
  const notices = useNotices()
  const [isCopied, setCopied] = useState(false)
  const sections = status === null ? [] : sectionsOf(status)
  const copy = async (): Promise<void> => {
    await copyText(asText(sections))
    setCopied(true)
    setTimeout(() => setCopied(false), 2_000)
  }
  return (
    <Dialog title={t('Details')} placement="side" onClose={onClose}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <section className="dialog-body details" tabIndex={0} {...first} aria-label={t('Details')}>
        {sections.map(({ key, title, rows }) => (
          <section key={key}>
            <h3>{title}</h3>
            <dl>
              {rows.map(([label, value]) => (
                <Fragment key={label}>
                  <dt>{label}</dt>
                  <dd translate="no">{value}</dd>
                </Fragment>
              ))}
            </dl>
          </section>
        ))}
      </section>
      <DialogActions>
        <Button onClick={() => void copy().catch(() => notices.notify(t('Couldn’t copy')))}>
          {isCopied ? <Check size={15} aria-hidden /> : <Copy size={15} aria-hidden />}
          {isCopied ? t('Copied') : t('Copy all')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}

function sectionsOf(status: Status): readonly Section[] {
  const { device, cluster, outbox, notes } = status
  const leader = status.members.find((member) => member.id === cluster.leaderId)
  const details = status.details.map(({ label, value }): Row => [t(label), value])
  const sections: readonly Section[] = [
    {
      key: 'device',
      title: t('This device'),
      rows: [
        [t('Name'), device.name],
        [t('Device ID'), device.id],
        [t('Role'), device.role],
        [t('Version'), status.version],
        [t('Notes'), String(notes.total)],
        [
          t('Outbox'),
          outbox.oldest === null
            ? `${outbox.pending}`
            : t('{count}, oldest {time}', { count: outbox.pending, time: outbox.oldest }),
        ],
        [t('Problem'), fieldText(status, 'trouble') ?? t('None')],
      ],
    },
    {
      key: 'group',
      title: t('Group'),
      rows: [
        [t('Group ID'), cluster.id],
        [t('Term'), String(cluster.term)],
        [
          t('Leader'),
          cluster.leaderId === null ? t('Unknown') : `${leader?.name ?? '?'} (${cluster.leaderId})`,
        ],
        [t('Commit index'), String(cluster.commitIndex)],
        [t('Applied index'), String(cluster.appliedIndex)],
      ],
    },
    ...status.members.map((member) => ({
      key: member.id,
      title: member.name,
      rows: memberRows(member),
    })),
    { key: 'diagnostics', title: t('Diagnostics'), rows: details },
  ]
  return sections.filter((section) => section.rows.length > 0)
}

function memberRows(member: MemberStatus): readonly Row[] {
  return [
    [t('Device ID'), member.id],
    [
      t('Role'),
      `${member.role}${member.isLeader ? ', leader' : ''}${member.isSelf ? ', this device' : ''}`,
    ],
    [t('Online'), member.online === null ? t('Unknown') : member.online ? t('Yes') : t('No')],
    [t('Match index'), String(member.matchIndex ?? t('Unknown'))],
    [t('Notes synced'), String(member.holds ?? t('Unknown'))],
    [t('Addresses'), member.addresses.join(', ') || t('None')],
    [t('Last seen'), member.lastSeen ?? t('Unknown')],
    ...(member.removed ? [[t('Removed'), t('Yes')] as const] : []),
  ]
}

function asText(sections: readonly Section[]): string {
  return sections
    .map(({ title, rows }) =>
      [title, ...rows.map(([label, value]) => `  ${label}: ${value}`)].join('\n'),
    )
    .join('\n\n')
}
