// Keeps the page up to date, and adds the buttons. Another page can show the same in an element with the id "lock-console",
// whose data-source says where the endpoint is.

const REFRESH_MILLIS = 1000;

// How long to wait for a response. An instance normally answers sooner, even if the store does not
const LIMIT_MILLIS = 15000;

// With this header, Spring Security answers with a status instead of making the browser show a sign-in dialog
const SCRIPT = { 'X-Requested-With': 'XMLHttpRequest' };

const main = document.getElementById('lock-console');
const source = new URL(main.dataset.source ?? '', location);

async function refresh() {
	if (!document.hidden) {
		try {
			const response = await fetch(source, { cache: 'no-store', headers: { Accept: 'text/html', ...SCRIPT },
				signal: AbortSignal.timeout(LIMIT_MILLIS) });
			show(await response.text(), response.ok ? 'Sign in again. The data below is out of date.' : problem(response.status));
		}
		catch {
			show('', 'The instance does not answer. The data below is out of date.');
		}
	}
	setTimeout(refresh, REFRESH_MILLIS);
}

function show(text, problem) {
	const fresh = new DOMParser().parseFromString(text, 'text/html').getElementById('lock-console');
	tell('lock-connection', fresh ? '' : problem);
	main.classList.toggle('old', !fresh);
	if (fresh) {
		updateContent(main, fresh);
	}
}

// Changes only what differs, so that a button can be pressed, and the focus stays, while the page is refreshed
function update(shown, fresh) {
	for (const { name, value } of fresh.attributes) {
		shown.setAttribute(name, value);
	}
	shown.getAttributeNames().filter((name) => !fresh.hasAttribute(name)).forEach((name) => shown.removeAttribute(name));
	updateContent(shown, fresh);
}

function updateContent(shown, fresh) {
	const wanted = [...fresh.childNodes];
	wanted.forEach((node, i) => {
		const present = shown.childNodes[i];
		if (present?.nodeName !== node.nodeName) {
			shown.insertBefore(node, present ?? null);
		}
		else if (node.nodeType === Node.TEXT_NODE) {
			present.data = node.data;
		}
		else {
			update(present, node);
		}
	});
	[...shown.childNodes].slice(wanted.length).forEach((node) => node.remove());
}

async function press(button) {
	if (!confirm(button.dataset.question)) {
		return;
	}
	const values = Object.entries(button.dataset).filter(([name]) => name.startsWith('arg'))
		.map(([name, value]) => [name[3].toLowerCase() + name.slice(4), value]);
	try {
		const response = await fetch(new URL(button.dataset.post, source), { method: 'POST', headers: headers(),
			body: JSON.stringify(Object.fromEntries(values)), signal: AbortSignal.timeout(LIMIT_MILLIS) });
		const answer = await response.json().catch(() => ({}));
		tell('lock-answer', answer.message ?? (response.ok ? 'The request was sent.' : problem(response.status)));
	}
	catch {
		tell('lock-answer', 'The instance does not answer.');
	}
}

function problem(status) {
	return (status === 401 || status === 403) ? `Not allowed (status ${status}). Sign in again, or see "The console" in the reference about CSRF.`
		: `The instance answers with status ${status}.`;
}

// Where Spring Security wants a CSRF token, it is in this cookie
function headers() {
	const token = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]*)/)?.[1];
	return { 'Content-Type': 'application/json', ...SCRIPT, ...(token && { 'X-XSRF-TOKEN': decodeURIComponent(token) }) };
}

function tell(id, text) {
	let line = document.getElementById(id);
	if (!line) {
		line = document.createElement('p');
		line.id = id;
		line.setAttribute('role', 'status');
		main.before(line);
	}
	line.textContent = text;
}

main.addEventListener('click', (event) => {
	const button = event.target.closest('[data-post]');
	if (button) {
		press(button);
	}
});
document.documentElement.classList.add('live');
refresh();
