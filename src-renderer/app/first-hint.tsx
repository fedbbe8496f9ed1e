import { useCommands } from '../commands/commands.ts'
import { richText } from '../ui/rich-text.tsx'
import { isTouch } from '../ui/touch.ts'

/** What to type into the first note, which nothing else on the screen shows. */
export function FirstHint() {
  const keys = useCommands().keysOf('help.manual')
  return (
    <p className="first-hint">
      {richText('Type {slash} for headings, lists and tables, and {brackets} to link to a note.', {
        slash: <kbd>/</kbd>,
        brackets: <kbd>[[</kbd>,
      })}{' '}
      {keys && !isTouch()
        ? richText('{keys} opens the manual.', { keys: <kbd>{keys}</kbd> })
        : null}
    </p>
  )
}
