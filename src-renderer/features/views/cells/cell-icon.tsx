import { Icon, type IconNode } from 'lucide-react'
import { useEffect } from 'react'
import { createStore, useStore } from '../../../ui/store.ts'

const shapes = createStore<ReadonlyMap<string, IconNode> | null>(null)

/** Any of Lucide's icons. They load together, when the first is shown. An unknown name stays text. */
export function CellIcon({ name }: { readonly name: string }) {
  const all = useStore(shapes)
  useEffect(() => {
    // Only a lost connection makes it fail, and the window already shows that.
    import('virtual:icon-shapes').then(
      (loaded) => shapes.set(loaded.shapes),
      () => undefined,
    )
  }, [])
  if (all === null) return null
  const shape = all.get(name.replace(/^lucide-/, ''))
  if (shape === undefined) return <span className="cell-text">{name}</span>
  return <Icon className="cell-icon" iconNode={shape} size={16} role="img" aria-label={name} />
}
