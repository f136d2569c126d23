// @ts-check
// This script unpacks the pictures, shows one step at a time, and asks. It draws nothing, and it
// holds no text: all words are in the page.

const fadeMs = 450;
const shortestSwipe = 50; // pixels

/**
 * @param {string} selector
 * @param {ParentNode} [within]
 * @returns {HTMLElement[]}
 */
function all(selector, within = document) {
    return /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);
}

/**
 * @param {string} selector
 * @param {ParentNode} [within]
 * @returns {HTMLElement}
 */
function one(selector, within = document) {
    return all(selector, within)[0];
}

const modes = document.documentElement.classList;
const steps = all(".step");
const position = /** @type {HTMLInputElement} */ (one("#position"));
let current = 0;
let playing = false;
let timer = 0;

/** @param {HTMLElement} picture */
async function unpack(picture) {
    const bytes = Uint8Array.from(atob(picture.dataset.svg ?? ""), (c) => c.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
    const text = await new Response(stream).text();
    const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
    const parts = one(".parts ul", picture.parentElement ?? picture);
    for (const line of (one("desc", svg).textContent ?? "").split("\n"))
        parts.appendChild(document.createElement("li")).textContent = line;
    svg.setAttribute("aria-hidden", "true");
    picture.append(svg);
    centre(picture);
}

/**
 * An enlarged picture scrolls to what its sentence speaks of.
 * @param {HTMLElement} picture
 */
function centre(picture) {
    picture.scrollTo(
        Number(picture.dataset.x) * picture.scrollWidth - picture.clientWidth / 2,
        Number(picture.dataset.y) * picture.scrollHeight - picture.clientHeight / 2,
    );
}

/** An answer has the picture of the next step. A step without a picture keeps the one before. */
function showPicture() {
    const last = steps[current].matches(".answered") ? current + 1 : current;
    const wanted = steps.slice(0, last + 1).flatMap((step) => all(".picture", step)).pop();
    const before = all(".shown").pop();
    if (wanted === before) return;
    for (const picture of all(".leaving")) picture.classList.remove("leaving");
    if (before) {
        before.classList.replace("shown", "leaving");
        setTimeout(() => before.classList.remove("leaving"), fadeMs);
    }
    if (!wanted) return;
    wanted.classList.add("shown");
    centre(wanted);
}

/** @param {string} text */
function say(text) {
    one("#said").textContent = text;
}

/** @param {number} index */
function show(index) {
    const hadFocus = steps[current].contains(document.activeElement);
    steps[current].classList.remove("current");
    current = Math.max(0, Math.min(steps.length - 1, index));
    const step = steps[current];
    const heading = one("h2", step);
    step.classList.add("current");
    showPicture();
    if (hadFocus) heading.focus({ preventScroll: true });
    position.value = String(current + 1);
    position.setAttribute("aria-valuetext", heading.textContent ?? "");
    one("#back").setAttribute("aria-disabled", String(current === 0));
    one("#next").setAttribute("aria-disabled", String(current === steps.length - 1));
    const spoken = all("h2, .sentence, .answer, .lists :is(h3, li), .remark:not(.paper)", step);
    say(spoken.map((element) => element.innerText).join("\n"));
    setPlaying(playing && current < steps.length - 1);
}

/**
 * @param {HTMLElement} button
 * @param {boolean} on
 */
function label(button, on) {
    button.dataset.off ??= button.textContent ?? "";
    button.textContent = (on ? button.dataset.on : button.dataset.off) ?? "";
}

/**
 * A step stays for as long as its words take to read, and a question until it is answered.
 * @param {boolean} on
 */
function setPlaying(on) {
    playing = on;
    label(one("#play"), on);
    clearTimeout(timer);
    const step = steps[current];
    if (!on || step.matches(".asks:not(.answered)")) return;
    const words = all(".sentence, .verdict", step).pop()?.textContent ?? "";
    timer = setTimeout(() => show(current + 1), 2500 + 55 * words.length);
}

function togglePlaying() {
    if (!playing && current === steps.length - 1) show(0);
    setPlaying(!playing && steps.length > 1);
}

/**
 * @param {HTMLElement} step
 * @param {HTMLElement} chosen
 */
function answer(step, chosen) {
    const right = chosen.hasAttribute("data-right");
    for (const button of all(".answer", step))
        button.setAttribute("aria-pressed", String(button === chosen));
    step.classList.add("answered");
    showPicture();
    const verdict = one(".verdict", step);
    const judged = document.createElement("strong");
    judged.textContent = (right ? verdict.dataset.right : verdict.dataset.wrong) ?? "";
    verdict.classList.toggle("right", right);
    verdict.replaceChildren(judged, " ", ...all(".why", one(".key", step)).map(copyOf));
    verdict.scrollIntoView({ block: "nearest" });
    say(verdict.textContent ?? "");
    setPlaying(playing);
}

/** @param {HTMLElement} element */
function copyOf(element) {
    return element.cloneNode(true);
}

function toggleLarge() {
    const large = modes.toggle("large");
    label(one("#enlarge"), large);
    for (const picture of all(".picture")) {
        // The arrow keys scroll an enlarged picture that has the focus.
        if (large) picture.tabIndex = 0;
        else picture.removeAttribute("tabindex");
        centre(picture);
    }
}

function toggleList() {
    const film = modes.toggle("film");
    label(one("#list"), !film);
    setPlaying(false);
    all(".picture").forEach(centre);
}

/** @param {KeyboardEvent} event */
function pressKey(event) {
    if (event.ctrlKey || event.altKey || event.metaKey || !modes.contains("film")) return;
    const target = /** @type {Element} */ (event.target);
    if (event.key === " " && target.matches("button, summary")) return;
    if (event.key.startsWith("Arrow") && target.matches(".large .picture")) return;
    /** @type {Record<string, number | undefined>} */
    const goals = {
        ArrowLeft: current - 1,
        ArrowRight: current + 1,
        PageUp: current - 1, // A presenter's remote control sends these two.
        PageDown: current + 1,
        Home: 0,
        End: steps.length - 1,
    };
    const goal = goals[event.key];
    const chosen = all(".answer", steps[current])[Number(event.key) - 1];
    if (goal !== undefined) show(goal);
    else if (event.key === " ") togglePlaying();
    else if (chosen) answer(steps[current], chosen);
    else return;
    event.preventDefault();
}

/** A finger that moves an enlarged picture, or a page that is zoomed, turns no step. */
function followSwipes() {
    /** @type {Touch | undefined} */
    let start;
    const main = one("main");
    main.addEventListener("touchstart", (event) => {
        const pans = /** @type {Element} */ (event.target).closest(".large .picture");
        const zoomed = (window.visualViewport?.scale ?? 1) > 1.05;
        start = event.touches.length === 1 && !pans && !zoomed ? event.touches[0] : undefined;
    }, { passive: true });
    main.addEventListener("touchend", (event) => {
        if (!start || !modes.contains("film")) return;
        const across = event.changedTouches[0].clientX - start.clientX;
        const down = event.changedTouches[0].clientY - start.clientY;
        if (Math.abs(across) > Math.max(shortestSwipe, 2 * Math.abs(down)))
            show(current - Math.sign(across));
    });
}

one("#back").onclick = () => show(current - 1);
one("#next").onclick = () => show(current + 1);
one("#play").onclick = togglePlaying;
one("#enlarge").onclick = toggleLarge;
one("#list").onclick = toggleList;
one("#print").onclick = () => print();
position.oninput = () => show(position.valueAsNumber - 1);
for (const step of steps)
    for (const button of all(".answer", step)) button.onclick = () => answer(step, button);
document.addEventListener("keydown", pressKey);
followSwipes();
modes.add("ready");
modes.toggle("single", steps.length === 1);
// A browser that cannot unpack keeps the list of sentences, and the remark that says why.
if ("DecompressionStream" in window) {
    modes.add("film", "drawn");
    show(0);
    // Printing cannot wait for anything, so all pictures are unpacked at once.
    all(".picture").forEach(unpack);
}
