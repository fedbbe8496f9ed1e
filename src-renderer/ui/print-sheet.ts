/** The print sheet: content that is printed instead of the window. */
import './print-sheet.css'

/** Puts the content where the print style sheet shows it, in place of any other. */
export async function mountSheet(content: HTMLElement): Promise<HTMLElement> {
  document.querySelector('.paper')?.remove()
  const paper = document.body.appendChild(document.createElement('div'))
  paper.className = 'paper'
  paper.append(content)
  // Laying the page out starts the loading of its fonts.
  paper.getBoundingClientRect()
  await document.fonts.ready
  return paper
}

/** Opens the print dialog, and removes the sheet afterwards. */
export async function printSheet(paper: HTMLElement): Promise<void> {
  // The dialog stops the page, which must show its notices first.
  await new Promise((resume) => requestAnimationFrame(() => setTimeout(resume)))
  addEventListener('afterprint', () => paper.remove(), { once: true })
  print()
}
