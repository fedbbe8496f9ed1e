declare module '@mozilla/readability/JSDOMParser.js' {
  class XmlParser {
    /** A document that only Readability uses. */
    parse(xml: string, address: string): never
  }
  export = XmlParser
}
