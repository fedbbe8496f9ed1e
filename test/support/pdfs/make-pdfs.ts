/**
 * Writes the PDFs of this folder again: `node test/support/pdfs/make-pdfs.ts`. It needs Chromium and Debian's `groff-base`,
 * `ghostscript`, `python3-reportlab`, `qpdf`, `fonts-dejavu-core` and `fonts-wqy-microhei`. The tests need none of them.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { chromium } from '@playwright/test'
import { findChromium } from '../../e2e/support/chromium.ts'

const scratch = mkdtempSync(join(tmpdir(), 'quire-pdfs-'))
const save = (name: string, bytes: Uint8Array): void =>
  writeFileSync(join(import.meta.dirname, `${name}.pdf.br`), brotliCompressSync(bytes))
const run = (program: string, args: string[], input?: string | Uint8Array): Buffer =>
  execFileSync(program, args, { input, maxBuffer: 2 ** 28 })

const ligatures = 'The official certificate affirms a flawless workflow in the office.'
const left = 'The tenant waters the garden every week and keeps the path clear of leaves until the'
const right = 'landlord returns in spring to repair the fence and to paint the wooden garden shed.'
const chinese = '租赁合同规定每月五日之前支付房租。'
const ledger = Array.from(
  { length: 1000 },
  (_, at) => `Ledger entry ${at + 1} of the harbour.${at === 776 ? ' A zeppelin landed.' : ''}`,
)

const browser = await chromium.launch({ executablePath: findChromium() })
const page = await browser.newPage()
async function print(pages: readonly string[]): Promise<Buffer> {
  await page.setContent(
    `<style>body { font: 16px "DejaVu Serif", "WenQuanYi Micro Hei" } section { break-after: page }</style>
    ${pages.map((html) => `<section>${html}</section>`).join('')}`,
  )
  return page.pdf({ format: 'A5', margin: { top: 50, right: 50, bottom: 50, left: 50 } })
}
const lease = await print([
  `<h1>Lease</h1><p>${ligatures}</p><p>Signed at the Café Zürich.</p>`,
  `<div style="columns: 2"><p style="margin: 0; break-after: column">${left}</p><p style="margin: 0">${right}</p></div>
  <p style="width: 19em">The keeper accepts the full respon&shy;sibility for the well-known lighthouse.</p>`,
  '<h2>Deposit</h2><p>The deposit is three months of rent.</p><p><a href="https://example.com/terms">Terms</a></p>',
  `<p lang="zh" style="width: 9em">${chinese}</p>`,
])
save('chromium', lease)
save('chromium-1000', await print(ledger))
await browser.close()

const troff = (source: string): Buffer => run('ps2pdf', ['-', '-'], run('groff', ['-Tps'], source))
const typeset = troff(String.raw`Lease
.sp
${ligatures}
.br
Signed at the Caf\('e Z\(:urich.
.bp
.na
.nh
.ll 2i
.mk
${left}
.br
.po 3.5i
.rt
${right}
.br
.po 1i
.sp 2
.hy
The keeper accepts the full respon\%sibility for the well-known lighthouse.
.bp
.ll 6i
The deposit is three months of rent.
`)
save('ghostscript', typeset)
save('ghostscript-1000', troff(ledger.join('\n.bp\n')))

// The font is not embedded, and its codes mean nothing without Adobe's character maps.
const reportlab = `
import sys
from reportlab.pdfbase import cidfonts, pdfmetrics
from reportlab.pdfgen.canvas import Canvas
pdfmetrics.registerFont(cidfonts.UnicodeCIDFont('STSong-Light'))
pdf = Canvas(sys.stdout.buffer, invariant=1)
pdf.drawString(72, 760, 'Lease')
pdf.showPage()
pdf.setFont('STSong-Light', 16)
pdf.drawString(72, 760, '${chinese.slice(0, 9)}')
pdf.drawString(72, 740, '${chinese.slice(9)}')
pdf.save()`
save('reportlab-chinese', run('/usr/bin/python3', ['-c', reportlab]))

const plain = join(scratch, 'plain.pdf')
writeFileSync(plain, typeset)
save('encrypted', run('qpdf', ['--encrypt', 'secret', 'owner', '256', '--', plain, '-']))
save(
  'restricted',
  run('qpdf', ['--encrypt', '', 'owner', '256', '--modify=none', '--', plain, '-']),
)
save('scanned', run('gs', ['-q', '-sDEVICE=pdfimage8', '-r60', '-dLastPage=1', '-o', '-', plain]))
rmSync(scratch, { recursive: true })
