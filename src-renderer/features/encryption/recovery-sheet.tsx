/** The recovery code on paper, or in a file. */
import { useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { mountSheet, printSheet } from '../../ui/print-sheet.ts'
import { calendarDate } from '../../ui/time.ts'

export function KeepRecoveryCode({ code }: { readonly code: string }) {
  const bridge = useBridge()
  const [report, setReport] = useState('')
  const title = t('Quire recovery code')
  const print = async (): Promise<void> => {
    const paper = await mountSheet(sheetOf(title, code))
    await printSheet(paper, { title, print: bridge.print, notify: setReport }, '')
  }
  const save = async (): Promise<void> => {
    const file = document.implementation.createHTMLDocument(title)
    file.head.appendChild(file.createElement('meta')).setAttribute('charset', 'utf-8')
    file.body.append(sheetOf(title, code))
    const html = `<!doctype html>\n${file.documentElement.outerHTML}\n`
    const saved = await bridge.saveDocument(title, 'html', new Blob([html], { type: 'text/html' }))
    if (saved.kind === 'failed') setReport(errorText(saved))
    else if (saved.kind !== 'cancelled')
      setReport(t('Saved as {name}. Move it off this computer.', { name: saved.name }))
  }
  return (
    <>
      <div className="secret-actions">
        <Button onClick={print}>{t('Print…')}</Button>
        <Button onClick={save}>{t('Save as a file…')}</Button>
      </div>
      <p role="status">{report}</p>
    </>
  )
}

function sheetOf(title: string, code: string): HTMLElement {
  const sheet = document.createElement('article')
  const advice = t(
    'This code opens the notes that you encrypted on {date}, and their backups. Type it where Quire asks for the passphrase. Keep it away from that computer.',
    { date: calendarDate(new Date().toISOString()) },
  )
  const parts = { h1: title, pre: code, p: advice }
  for (const [tag, text] of Object.entries(parts))
    sheet.appendChild(document.createElement(tag)).textContent = text
  return sheet
}
