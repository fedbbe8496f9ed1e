import { app, type BrowserWindow, clipboard } from 'electron'
import { appVersion } from '../../app/version.ts'
import { openPath } from './outside.ts'
import type { Choice } from './problem.ts'
import { type Question, showQuestion } from './question.ts'

/** Asks again after "Open the folder" and "Copy details", until the user continues or quits. */
export async function askChoice(
  question: Question<Choice>,
  { notes, details }: { readonly notes: string; readonly details: string },
  parent: BrowserWindow | null = null,
): Promise<Exclude<Choice, 'folder' | 'copy'>> {
  for (;;) {
    const choice = await showQuestion(question, parent)
    // On Linux, Electron never reports that it has opened a path.
    if (choice === 'folder') void openPath(notes)
    else if (choice === 'copy') await copy(`${versions()}\n${details}`)
    else return choice
  }
}

/** Newer versions of Electron write asynchronously. If that fails, the terminal gets the text. */
async function copy(text: string): Promise<void> {
  try {
    await clipboard.writeText(text)
  } catch (error) {
    process.stderr.write(`Couldn’t copy the details (${error}):\n${text}\n`)
  }
}

function versions(): string {
  const { electron = 'unknown', node } = process.versions
  return `Quire ${appVersion}, Electron ${electron}, Node ${node}, ${process.platform} ${process.arch}, packaged: ${app.isPackaged}`
}
