import { useEffect, useState } from 'react'
import type { Unsent } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { count, plainly } from '../ui/number-format.ts'
import { useDevices } from './devices-store.ts'
import { DrasticDialog } from './drastic-dialog.tsx'
import { OwnCode } from './own-code.tsx'

/** Shown on a removed device: lists its unsent edits, and offers to rejoin or erase. */
export function RemovedPart({ sentence }: { readonly sentence: string }) {
  const devices = useDevices()
  const [unsent, setUnsent] = useState<readonly Unsent[]>([])
  const [isErasing, setErasing] = useState(false)
  useEffect(() => {
    let isCurrent = true
    void devices.unsent().then((notes) => {
      if (isCurrent) setUnsent(notes)
    })
    return () => {
      isCurrent = false
    }
  }, [devices])
  return (
    <>
      <p className="devices-lead">{sentence}</p>
      {unsent.length === 0 ? null : (
        <section className="devices-part">
          <h3>Edits that nobody else has</h3>
          <p>They come along when this device is added again. You can also read or export them.</p>
          <ul className="unsent">
            {unsent.map(({ id, title, pending }) => (
              <li key={id} className="unsent-line">
                <span className="unsent-title">{title === '' ? 'Untitled' : plainly(title)}</span>
                <span className="unsent-count">{count(pending, 'edit')}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      <OwnCode why="removed" />
      <section className="devices-part">
        <h3>Erase this device</h3>
        <p>Before you give it away: deletes all notes here, and starts afresh.</p>
        <Button onClick={() => setErasing(true)}>Erase this device…</Button>
      </section>
      {isErasing ? (
        <DrasticDialog
          title="Erase this device?"
          act="Erase"
          ask={devices.erasing}
          run={devices.erase}
          onClose={() => setErasing(false)}
        />
      ) : null}
    </>
  )
}
