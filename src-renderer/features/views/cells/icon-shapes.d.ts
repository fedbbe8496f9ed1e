/** Made by `iconShapes` in vite.config.ts. */
declare module 'virtual:icon-shapes' {
  export const shapes: ReadonlyMap<string, import('lucide-react').IconNode>
}
