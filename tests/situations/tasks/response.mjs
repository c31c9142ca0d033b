// It waits for the answer instead of the text.
export default async function (page) {
    await page.goto('/');
    const answered = page.waitForResponse(/\/api\/(providers|items)/);
    await page.getByRole('button', { name: 'Go' }).click();
    await answered;
}
