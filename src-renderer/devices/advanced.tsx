import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { useDevices } from './devices-store.ts'
import { DrasticDialog } from './drastic-dialog.tsx'
import { OwnCode } from './own-code.tsx'

/** Rarely needed: recovery after devices were lost permanently. */
export function Advanced() {
  const devices = useDevices()
  const { status } = useStore(devices)
  const [isOpen, setOpen] = useState(false)
  if (status === null) return null
  const others = status.members.filter(({ removed, isSelf }) => !removed && !isSelf)
  const isStranded = others.length > 0 && status.cluster.leaderId === null
  return (
    <details className="devices-part advanced">
      <summary>
        <ChevronRight size={15} aria-hidden className="advanced-arrow" /> Advanced
      </summary>
      <h3>Recover with this copy</h3>
      <p>
        When so many of your devices are lost for good that the rest cannot agree any more, this
        device can go on with what it has, as a new group. The others can be added to it again.
      </p>
      <Button
        blocked={
          isStranded
            ? null
            : others.length === 0
              ? 'This is the only device: there is nothing to recover from.'
              : 'Enough of your devices are awake. One that is lost can be removed instead.'
        }
        onClick={() => setOpen(true)}
      >
        Recover with this copy…
      </Button>
      {isStranded ? <OwnCode why="stranded" /> : null}
      {isOpen ? <RecoverDialog onClose={() => setOpen(false)} /> : null}
    </details>
  )
}

export function RecoverDialog({ onClose }: { readonly onClose: () => void }) {
  const devices = useDevices()
  return (
    <DrasticDialog
      title="Recover with this copy?"
      act="Recover"
      ask={devices.recovering}
      run={devices.recover}
      onClose={onClose}
    />
  )
}
