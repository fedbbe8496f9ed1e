import { Component, type ReactNode } from 'react'

interface ContainedProps {
  readonly fallback: ReactNode
  readonly children: ReactNode
}

/** An error boundary: an error in one view does not crash the window. */
export class Contained extends Component<ContainedProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false }

  static getDerivedStateFromError() {
    return { hasFailed: true }
  }

  override render(): ReactNode {
    return this.state.hasFailed ? this.props.fallback : this.props.children
  }
}
