// An Antora extension that supplies the files of src/docs. Antora expects AsciiDoc in modules/ROOT/pages, but the pages
// link to each other by relative paths, which work on GitHub, and the benchmarks write their results as Markdown.
const fs = require('node:fs')
const path = require('node:path')

// The search splits words at all punctuation, so that it finds a part of a class or property name. ui/js/docs.js does
// the same with the query.
require('lunr').tokenizer.separator = /\W+/

module.exports.register = function ({ config }) {
  const folder = path.resolve(__dirname, config.folder)
  const read = (name) => fs.readFileSync(path.join(folder, name))
  const list = (name) => fs.readdirSync(path.join(folder, name))

  this.on('contentAggregated', async ({ playbook, contentAggregate }) => {
    const { Marked } = await import('marked')
    const { gfmHeadingId } = await import('marked-gfm-heading-id')
    const markdown = new Marked(gfmHeadingId())
    const files = [file('nav.adoc', flatten(read('html/nav.adoc')))]
    for (const name of [...list('.'), ...list('design').map((name) => `design/${name}`)]) {
      if (name.endsWith('.adoc')) {
        // A link to a Markdown file becomes a link to the page that is made from it.
        const page = flatten(read(name)).replace(/link:([\w-]+)\.md\b/g, 'xref:$1.adoc')
        files.push(file(`pages/${path.basename(name)}`, page))
      } else if (name.endsWith('.md')) {
        const [, title, body] = String(read(name)).match(/^# (.+)\n([^]*)/)
        const html = markdown.parse(body).replace(/href="(?:design\/)?([\w-]+)\.(?:md|adoc)\b/g, 'href="$1.html')
        const page = `= ${title}\n:page-role: measured\n\n++++\n${html}\n++++\n`
        files.push(file(`pages/${name.replace(/md$/, 'adoc')}`, page))
      }
    }
    files.push(...list('images').map((name) => file(`images/images/${name}`, read(`images/${name}`))))
    // A component with the name ROOT and no version is published at the root of the site, as page.html.
    contentAggregate.push({ name: 'ROOT', version: '', title: playbook.site.title, nav: [files[0].path], files })
  })

  this.on('beforePublish', ({ siteCatalog }) => {
    siteCatalog.addFile({ contents: read('llms.txt'), out: { path: 'llms.txt' } })
  })
}

// The site has the design notes beside the other pages, so the links between the two folders lose their folder.
function flatten (page) {
  return String(page).replace(/\b(xref:|link:|image::?)(?:\.\.|design)\//g, '$1')
}

function file (name, contents) {
  const location = `modules/ROOT/${name}`
  const { base: basename, name: stem, ext: extname } = path.parse(location)
  return { path: location, contents: Buffer.from(contents), src: { path: location, basename, stem, extname } }
}
