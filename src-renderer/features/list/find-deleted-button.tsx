import { useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'

/** Offers to go on with a search that found nothing in the text that was deleted. */
export function FindDeletedButton() {
  const { run, labelOf } = useCommands()
  return (
    <p className="note-list-empty-action">
      <Button onClick={() => run('find.deleted')}>{labelOf('find.deleted')}</Button>
    </p>
  )
}
