/** The choices of the Share dialog, which this device remembers. */

import { usualPaper } from '../../../src-shared/files/paper-size.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { Checkbox } from '../../ui/form.tsx'
import { Segments } from '../../ui/segments.tsx'
import { type Store, useStore } from '../../ui/store.ts'
import { createStoredChoice, createStoredFlag } from '../../ui/stored.ts'
import { type FormatName, formatNames, formats } from './formats.ts'

export const choices = {
  format: createStoredChoice<FormatName>('quire.share.format', formatNames),
  paper: createStoredChoice('quire.word.paper', [usualPaper(userRegion()), 'a4', 'letter']),
  contents: createStoredFlag('quire.word.contents'),
  properties: createStoredFlag('quire.share.properties'),
} as const

interface Props {
  readonly format: FormatName
  onFormat(format: FormatName): void
}

export function Choices({ format, onFormat }: Props) {
  const paper = useStore(choices.paper)
  const labels = Object.fromEntries(formatNames.map((name) => [name, formats[name].label]))
  const choose = (chosen: FormatName): void => {
    choices.format.set(chosen)
    onFormat(chosen)
  }
  return (
    <>
      <div className="share-formats">
        <Segments label={t('Format')} options={labels} value={format} onChange={choose} />
      </div>
      {formats[format].hasPaper && (
        <div className="share-paper">
          <span aria-hidden>{t('Paper size')}</span>
          <Segments
            label={t('Paper size')}
            options={{ a4: t('A4'), letter: t('US Letter') }}
            value={paper}
            onChange={choices.paper.set}
          />
        </div>
      )}
      <Flag label={t('Add a table of contents')} flag={choices.contents} />
      <Flag label={t('Include properties')} flag={choices.properties} />
    </>
  )
}

function Flag({ label, flag }: { readonly label: string; readonly flag: Store<boolean> }) {
  const isOn = useStore(flag)
  return (
    <Checkbox className="share-check" checked={isOn} onChange={flag.set}>
      {label}
    </Checkbox>
  )
}
