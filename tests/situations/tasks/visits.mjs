// It looks at one page, and then does its work on another.
export default async function (page) {
    await page.goto('/news');
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
