import { useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'

/** After a search without results, offers to search the deleted text. */
export function FindDeletedButton() {
  const { has, run, labelOf } = useCommands()
  if (!has('find.deleted')) return null
  return (
    <p className="note-list-empty-action">
      <Button onClick={() => run('find.deleted')}>{labelOf('find.deleted')}</Button>
    </p>
  )
}
